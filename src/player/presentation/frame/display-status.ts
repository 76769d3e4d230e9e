/** A display state. It is always shown with a colour, an icon and a label together. */
export type DisplayStatus = 'online' | 'pending' | 'failed' | 'offline';

/** A value from 0 to 1. */
export type Fraction = number;
