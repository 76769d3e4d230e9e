/** The reader's action, in parts, so that simultaneous actions can share one sentence. */
export interface ReaderAction {
  /** The words that several targets can share, such as `power off`. */
  readonly verb: string;
  /** The rest of the phrase. Without it, the action shares no words with others. */
  readonly target: string | undefined;
}

/** Words an event as the reader's action: `You power off NODE1`. Spread it into the message. */
export const you = (
  verb: string,
  target?: string,
): { readonly text: string; readonly byReader: ReaderAction } => ({
  text: target === undefined ? `You ${verb}` : `You ${verb} ${target}`,
  byReader: { verb, target },
});
