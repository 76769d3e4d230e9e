/** The route of the users' requests to one server. It names only the parts that they pass through. */
export interface RequestRouteView {
  readonly node: string;
  /** The place at which the requests fail, or null if the server answers them. */
  readonly failsAt: 'switch' | 'network' | 'link' | 'cable' | 'server' | null;
  readonly switch: string | null;
  readonly cable: string | null;
  /** The storage path from the server to the disks in use. */
  readonly path: string | null;
}

export interface TrafficView {
  /** True while the users send no requests, as at night. */
  readonly isIdle: boolean;
  /** Only a DAG, or an availability group with two primary replicas, has more than one route. */
  readonly routes: readonly RequestRouteView[];
}
