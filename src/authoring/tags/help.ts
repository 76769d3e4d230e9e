// The help that several tags share.
import { DIAGRAM_LAYERS, PART_NAMES } from '#presentation';
import { TIME_HELP } from '#widgets/widget.ts';

export const SIMULATION_ATTRIBUTE_HELP =
  'The ID of the simulation to use. Defaults to the simulation under the same heading, or else to the last one above the tag.';

export const SCENARIO_HELP = 'The name of the scenario. Defaults to that of the simulation.';

export const STATE_TIME_HELP = `The moment that the simulation displays when the reader reaches this text. ${TIME_HELP} By default, the simulation shows the run’s most important event.`;

export const PLAYBACK_LIMIT_HELP = {
  from: `The time at which playback starts. Everything earlier is one key moment. ${TIME_HELP}`,
  until: `The time at which playback stops and shows the ending. ${TIME_HELP}`,
};
export const FOCUS_HELP = `The parts that this paragraph is about, separated by commas. The first two are highlighted in the diagram and in the text. In an availability group or a DAG, the first also decides what the diagram draws large. A part that a <Show> has hidden appears for this paragraph. By default, the run decides what is drawn, and the first part that the paragraph mentions is highlighted. Specify "none", the ID or name of a component, or any of these names: ${PART_NAMES.join(', ')}.`;

export const HEADLINE_HELP =
  'The sentence that the simulation displays for this text, instead of its latest event. Use at most about eight words, and no numbers that the simulation calculates.';

export const LAYERS_HELP = `Specify one or more of these layers, separated by commas: ${DIAGRAM_LAYERS.join(', ')}.`;

export const SPELLS_UNITS =
  'It spells out units of time, so write "a timeout of …" instead of "a … timeout".';
