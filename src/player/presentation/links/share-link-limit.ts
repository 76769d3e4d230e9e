// This file has no imports, so that a widget's Share button does not load the model.

/** The maximum length of a share link, both when it is created and when it is opened. */
export const MAX_LINK_LENGTH = 2_000;
