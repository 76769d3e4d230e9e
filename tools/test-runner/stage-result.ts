/** The result of a stage. `output` is printed only on failure, and `note` always. */
export interface StageResult {
  readonly passed: number;
  readonly failed: number;
  readonly output: string;
  readonly note?: string;
}
