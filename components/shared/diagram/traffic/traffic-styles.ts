import columns from '../columns/ClientRequests.css?inline';
import delivery from '../columns/Delivery.css?inline';
import replication from '../replication/LogWrites.css?inline';
import sites from '../sites/site-traffic.css?inline';
import traffic from './Traffic.css?inline';

/** The styles of everything that moves only once a diagram's script has loaded. */
export const trafficStyles: string = traffic + columns + delivery + replication + sites;
