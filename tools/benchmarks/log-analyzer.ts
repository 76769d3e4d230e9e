// Measures how the log analyser's time and memory grow with the size of its input.
import { splitAtPlaceholders, readProductComparison } from '#authoring';
import { analyzeLogs, parseLog, readLogFile, type ParsedLog } from '#log-analyzer';
import { cpuMs } from './measure.ts';
import { printHeading, printMeasurement } from './print.ts';

const MEGABYTE = 1_000_000;
const CHUNK_BYTES = 40_000;
const productMessages = readProductComparison().products.flatMap(({ logMessages }) =>
  logMessages.flatMap(({ message, displayOnly }) =>
    displayOnly ? [] : [splitAtPlaceholders(message)],
  ),
);
const stamp = (n: number): string => new Date(1.8e12 + n * 250).toISOString();
const clusterStamp = (n: number): string =>
  `000005e4.00001d98::${stamp(n).replaceAll('-', '/').replace('T', '-').slice(0, -1)}`;

/** Each workload returns the text of its nth entry. */
const WORKLOADS = {
  'cluster.log': (n: number) =>
    n % 500 === 0
      ? `${clusterStamp(n)} WARN  [NETWORK] Lost connection to node N2\r\n`
      : `${clusterStamp(n)} INFO  [GUM] Node 1: Executing locally gumId: ${n}, updates: 1, first action: /dm/update\r\n`,
  'ERRORLOG, all errors': (n: number) =>
    `${stamp(n).replace('T', ' ').slice(0, -2)} spid18s     Error: 35206, Severity: 16, State: 1.\r\n`,
  'XML on one line': (n: number) =>
    `<Event xmlns='x'><System><EventID>1135</EventID><TimeCreated SystemTime='${stamp(n)}'/></System></Event>`,
  'digits without line breaks': (n: number) => `${n % 60}:${n % 7}/`,
};

function textOf(entry: (n: number) => string, length: number): string {
  let text = '';
  for (let n = 0; text.length < length; n += 1) text += entry(n);
  return text.slice(0, length);
}

function analyze(log: ParsedLog): void {
  analyzeLogs([log], { causes: [], meaning: () => undefined, usualCauses: () => [] });
}

/** Reads a UTF-16 file that repeats one block, so that only the log parser's memory is measured. */
async function measureFile(megabytes: number): Promise<void> {
  const block = Buffer.from(textOf(WORKLOADS['cluster.log'], MEGABYTE), 'utf16le');
  const size = megabytes * MEGABYTE;
  const chunks = Array.from({ length: size / CHUNK_BYTES }, (_, index) => {
    const start = (index * CHUNK_BYTES) % block.length;
    return block.subarray(start, start + CHUNK_BYTES);
  });
  const file = { name: 'cluster.log', size, chunks: [Buffer.from('\uFEFF', 'utf16le'), ...chunks] };
  const startMs = cpuMs();
  let peak = 0;
  const result = await readLogFile(
    file,
    productMessages,
    () => (peak = Math.max(peak, process.memoryUsage.rss())),
  );
  if ('problem' in result) throw new Error(result.problem);
  analyze(result.log);
  printMeasurement(`UTF-16 cluster.log file, ${megabytes} MB`, cpuMs() - startMs, 'ms');
  printMeasurement('  peak memory of the process', peak / MEGABYTE, 'MB', 'under 300');
}

printHeading('Log analyser');
await measureFile(100);
for (const [name, entry] of Object.entries(WORKLOADS)) {
  for (const megabytes of [1, 5]) {
    const text = textOf(entry, megabytes * MEGABYTE);
    const startMs = cpuMs();
    analyze(parseLog(text, productMessages));
    const target = megabytes === 5 ? 'under 2,000' : '';
    printMeasurement(`${name}, ${megabytes} MB`, cpuMs() - startMs, 'ms', target);
  }
}
