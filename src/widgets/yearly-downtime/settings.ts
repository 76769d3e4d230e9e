import { choiceSetting, type SettingValues } from '../figure-settings.ts';

export const YEARS_SETTINGS = {
  plot: choiceSetting(
    ['one-year', 'ten-years', 'all-years', 'typical', 'average', 'complete'],
    'How much of the chart of simulated years has been built. Set it with <Adjust>. The default is "complete".',
  ),
};
export type YearsSettings = SettingValues<typeof YEARS_SETTINGS>;
