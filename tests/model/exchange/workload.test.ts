import { describe, expect, test } from 'vitest';
import { countMail, execute, parseDuration, parseTimedAction, planOf, worldAt } from '#model';
import { loadScenario } from '#authoring';
import { runReplication, START } from '../support/run-replication.ts';

/** One message arrives every 3.75 s while users are active. */
const MESSAGES_PER_HOUR = 960;

/** Returns mail counts for a replicated server. Deliveries count from the scenario start. */
function mailOf(lines: readonly string[], when: string) {
  const { execution } = runReplication(lines);
  const at = START + parseDuration(when);
  const { plan } = execution.run;
  const deliveredAtStart = countMail(plan, worldAt(execution, START), START).delivered;
  const count = countMail(plan, worldAt(execution, at), at);
  return { ...count, delivered: count.delivered - deliveredAtStart };
}

describe('with a period of no user activity', () => {
  test('no messages arrive or are lost during that period', () => {
    const lines = ['1h stop-writing SG1', '9h start-writing SG1'];
    const noProblems = { late: 0, waiting: 0, lost: 0, duplicated: 0 };
    expect(mailOf(lines, '9h')).toEqual({ delivered: MESSAGES_PER_HOUR, ...noProblems });
    expect(mailOf(lines, '10h')).toEqual({ delivered: 2 * MESSAGES_PER_HOUR, ...noProblems });
  });

  test('an outage delays only the mail sent while users were active', () => {
    const lines = [
      '1h stop-writing SG1',
      '2h power-off SERVER1',
      '9h start-writing SG1',
      '10h power-on SERVER1',
    ];
    expect(mailOf(lines, '10h')).toMatchObject({
      delivered: MESSAGES_PER_HOUR,
      waiting: MESSAGES_PER_HOUR,
      lost: 0,
    });
    const after = mailOf(lines, '11h');
    expect(after).toMatchObject({
      delivered: 3 * MESSAGES_PER_HOUR,
      waiting: 0,
      lost: 0,
      duplicated: 0,
    });
    expect(after.late).toBeGreaterThan(MESSAGES_PER_HOUR);
  });

  test('a log disk failure affects only the mail sent while users were active', () => {
    const lines = [
      '0s suspend-copy SG1',
      '1h stop-writing SG1',
      '9h start-writing SG1',
      '10h fail L',
      '10h activate-copy SG1',
    ];
    const { at } = runReplication(lines);
    const { mailSentAgain = 0, mailLost = 0 } = at('11h');
    expect(Math.abs(mailSentAgain + mailLost - 2 * MESSAGES_PER_HOUR)).toBeLessThanOrEqual(5);
    expect(mailOf(lines, '11h')).toMatchObject({ lost: mailLost, duplicated: 0 });
  });

  test('an idle server that loses power replays only the current log', () => {
    const { execution } = runReplication([
      '0s stop-writing SG1',
      '1h power-off SERVER1',
      '2h power-on SERVER1',
    ]);
    const recovery = execution.occurrences.find(({ kind }) => kind === 'recovery-started');
    expect(recovery?.values).toMatchObject({ logs: 1 });
  });

  test('starting or stopping user activity twice is refused', () => {
    const plan = planOf(loadScenario('lcr'));
    const lines = ['0s start-writing SG1', '1m stop-writing SG1', '2m stop-writing SG1'];
    const actions = lines.map((line) => {
      const { after: at, action } = parseTimedAction(plan, line);
      return { at, action };
    });
    const refusalTexts = execute({ plan, actions }).refusals.map(({ reason }) => reason.text);
    expect(refusalTexts).toEqual([
      'Simulated user activity has already started.',
      'Simulated user activity has already stopped.',
    ]);
  });
});
