// Applies the article's state to the page. The attributes that it sets are output only.
import { prefersReducedMotion } from '../../browser/reduced-motion.ts';
import { figures, setSavedRun } from '../article-store.ts';
import { stageFigureOf } from '../figure-elements.ts';
import { sceneOfFigure, scenes } from '../scenes.ts';
import { muteAnnouncer } from './mute-announcer.ts';
import {
  controllerOf,
  cueToMark,
  cueToShow,
  isSameCue,
  readerFiguresOf,
  transitionBetween,
  type ArticleState,
} from './stage-rules.ts';

/** Displays the figure on stage. Each later stage waits with its first figure. */
function displayFigures({ onStage, cue }: ArticleState): void {
  const current = sceneOfFigure(onStage ?? cue?.figure ?? null)?.stage;
  const all = scenes();
  const start = all.findIndex(({ stage }) => stage === current);
  for (const [index, { id, track, stage }] of all.entries()) {
    const isDisplayed = stage === current ? id === onStage : stage !== all[index - 1]?.stage;
    if (current && index >= start) track.toggleAttribute('data-on-stage', isDisplayed);
  }
}

/** Saves the run of each figure that the text is about to take from the reader. */
function saveReaderRuns(state: ArticleState, previous: ArticleState): void {
  for (const id of readerFiguresOf(previous)) {
    const restore = controllerOf(state, id) !== 'reader' && figures.get(id)?.save?.();
    if (restore) setSavedRun(id, restore);
  }
}

export function renderStage(state: ArticleState, previous: ArticleState): void {
  saveReaderRuns(state, previous);
  displayFigures(state);
  const cue = cueToShow(state);
  // While a figure follows the text, its announcements would only repeat that text.
  for (const id of [state.onStage, ...readerFiguresOf(state)])
    muteAnnouncer(stageFigureOf(id), cue?.figure === id);
  if (!cue || isSameCue(cue, cueToShow(previous))) return;
  const transition = prefersReducedMotion() ? 'cut' : transitionBetween(cueToMark(previous), cue);
  figures.get(cue.figure)?.show(cue.state, transition);
}
