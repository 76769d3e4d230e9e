import type { ValueWithCause } from '../kernel/value-with-cause.ts';
import type { Profile } from '../scenario/windows-versions.ts';

/** The fields of the simulation state that describe a quorum witness. */
interface WitnessWorld {
  readonly disks: readonly {
    readonly id: string;
    readonly state: ValueWithCause<string>;
    readonly renewer: ValueWithCause<string | null>;
  }[];
  readonly witness: ValueWithCause<string>;
  readonly witnessHolder: ValueWithCause<string | null>;
}

interface CommonWitnessType<Model extends string> {
  /** The value of `quorum` that selects this witness in a scenario file. */
  readonly quorumModel: Model;
  /** The name in a sentence, without an article, such as `file share witness`. */
  readonly name: string;
  /** A one-word name for the witness, such as `share` or `disk`. */
  readonly shortName: string;
  /** The first version of Windows Server that has this witness. */
  readonly minVersion: Profile;
  /** True if the witness stores a copy of the cluster configuration. */
  readonly storesConfiguration: boolean;
  /** Returns whether the witness with the given ID works, and which node holds its vote. */
  readonly stateIn: (
    world: WitnessWorld,
    id: string,
  ) => { readonly isWorking: boolean; readonly holder: string | null };
}

/** A disk witness, which a node claims by SCSI reservation. It otherwise acts like any other disk. */
export interface StorageWitnessType<
  Model extends string = string,
> extends CommonWitnessType<Model> {
  readonly arbitration: 'reservation';
}

/** An action on a witness: its verb in buttons and messages, and the explanation of its effect. */
interface WitnessAction {
  readonly verb: string;
  readonly why: string;
}

/** A witness that is not on cluster storage, such as a file share. A node claims it with a lock. */
export interface RemoteWitnessType<Model extends string = string> extends CommonWitnessType<Model> {
  readonly arbitration: 'lock';
  /** The noun for the witness's storage location, such as `file share`. */
  readonly storeName: string;
  /** An SVG path for the diagram, in a box 28 wide and 22 high. */
  readonly icon: string;
  readonly actions: { readonly fail: WitnessAction; readonly repair: WitnessAction };
  /** The Windows event IDs that Windows Server 2008 and later log for this witness. */
  readonly eventIds: {
    /** The event IDs for a change of state, keyed by the new state. `there` means available. */
    readonly state: Readonly<Partial<Record<'there' | 'lost' | 'failed', readonly number[]>>>;
    /** The event IDs for a failed attempt to lock the witness, keyed by the reason. */
    readonly refusal: Readonly<Partial<Record<string, readonly number[]>>>;
  };
  /** True if the witness can be located in one of the cluster's sites. */
  readonly canBeInSite: boolean;
  /** True if an Exchange database availability group (DAG) can use the witness. */
  readonly supportsDag: boolean;
}

/** The description of one type of witness. `arbitration` selects the protocol that nodes follow. */
export type WitnessType<Model extends string = string> =
  | StorageWitnessType<Model>
  | RemoteWitnessType<Model>;
