import { describeList } from '#helpers';
import { BACKGROUND_CLAUSES } from './background.ts';
import { COST_CLAUSES } from './buttons.ts';
import { DATA_CLAUSES, PRECAUTION_CLAUSES } from './data.ts';
import { clausesFor } from './faults.ts';
import type { Clauses, With } from './names.ts';
import { ONLINE_CLAUSES } from './online.ts';
import { OUTAGE_CLAUSES } from './outage.ts';
import { RESTORATION_CLAUSES } from './restoration.ts';

/** The most faults that follow "Also" in the panel. */
const MAX_OTHER_FAULTS = 2;

/** The clause for each ID of a statement. The layout adds the capital letter and the full stop. */
export const CATALOGUE = {
  faults: ({ plan, faults }: With<'faults'>) => describeList(clausesFor(plan, faults)),
  also: ({ plan, faults, isBrief }: With<'faults'>) => {
    const clauses = clausesFor(plan, faults);
    return isBrief ? `also, ${describeList(clauses.slice(0, MAX_OTHER_FAULTS))}` : clauses;
  },
  'each-fault': ({ plan, faults }: With<'faults'>) => clausesFor(plan, faults),
  ...OUTAGE_CLAUSES,
  ...RESTORATION_CLAUSES,
  ...ONLINE_CLAUSES,
  ...DATA_CLAUSES,
  ...PRECAUTION_CLAUSES,
  ...BACKGROUND_CLAUSES,
  ...COST_CLAUSES,
} satisfies Clauses;
