import type { VNode } from 'preact';
import type { Frame } from '#presentation';

const COPY_TERMS: Readonly<Partial<Record<string, string>>> = {
  mounted: 'active copy',
  late: 'lagged copy',
};

/** Pairs one item per server with that server's ID, and puts the first site's items first. */
function inSiteOrder<Item>({ nodes, sites }: Frame, items: readonly Item[]) {
  const siteIndexOf = (server = ''): number => (sites[1]?.nodes.includes(server) ? 1 : 0);
  return items
    .map((item, index) => [item, nodes[index]?.id] as const)
    .toSorted(([, one], [, other]) => siteIndexOf(one) - siteIndexOf(other));
}

/** Renders a DAG as a table with a row per database and a column per server. */
export function DagDatabases({ frame }: { readonly frame: Frame }): VNode | null {
  const { databases, nodes, sites, isLinked, witness, beginning } = frame;
  if (!databases) return null;
  const siteBoundaryAt = (server: string | undefined): string | undefined =>
    server === sites[1]?.nodes[0] ? (isLinked ? 'open' : 'cut') : undefined;
  return (
    <div class="dag-databases">
      <table aria-label="Database copies on each server">
        <thead>
          {sites.length > 0 && (
            <tr>
              <td aria-label="Site" />
              {sites.map(({ id, name, nodes }) => (
                <th
                  key={id}
                  scope="colgroup"
                  data-term="site"
                  colSpan={nodes.length}
                  data-wall={siteBoundaryAt(nodes[0])}
                >
                  {name}
                </th>
              ))}
            </tr>
          )}
          <tr>
            <td aria-label="Database" />
            {inSiteOrder(frame, nodes).map(([{ id, tone, short }]) => (
              <th key={id} scope="col" data-part={id} data-wall={siteBoundaryAt(id)}>
                <b>{id}</b>
                <div data-tone={tone}>{short}</div>
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {databases.rows.map(({ id: database, owners, copies }) => (
            <tr key={database} data-owners={owners}>
              <th scope="row" data-term="Database">
                {database}
              </th>
              {inSiteOrder(frame, copies).map(([{ id, look, word }, server]) => (
                <td key={id} data-wall={siteBoundaryAt(server)}>
                  <div
                    data-part={id}
                    data-term={COPY_TERMS[look]}
                    data-tone={look}
                    data-lit={id === beginning?.about}
                  >
                    {word}
                  </div>
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {witness && (
        <span data-part={witness.id} data-tone={witness.tone}>
          Witness: {witness.name} {witness.tone === 'failed' && '(unavailable)'}
        </span>
      )}
    </div>
  );
}
