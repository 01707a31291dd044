import type { Planner } from '../../../../lambda/aws-call/update/facts';

/** The tables of a planner, in the order in which `Planner` declares them. */
export const listTables = ({ keepOrReplace, createOrUpdate, chooseCall, keepOrChangeId }: Planner) => [
  keepOrReplace,
  createOrUpdate,
  chooseCall,
  keepOrChangeId,
];
