/** The most characters and lines to put in a text field. Browsers take seconds to lay out or replace more. */
const MAX_FIELD_LENGTH = 100_000;
const MAX_FIELD_LINES = 2_000;

/**
 * Handles a text field's `beforeinput` event. If the pasted or dropped text is too long for the
 * field, cancels its insertion and returns it.
 */
export function interceptLongText(
  event: InputEvent,
  field: HTMLTextAreaElement,
): string | undefined {
  const text = event.data ?? event.dataTransfer?.getData('text/plain') ?? '';
  if (text.length < MAX_FIELD_LENGTH && text.split('\n').length <= MAX_FIELD_LINES)
    return undefined;
  event.preventDefault();
  // Cancelling the event also cancels the removal of the selected text, which only a drop keeps.
  if (event.inputType !== 'insertFromDrop') field.setRangeText('');
  return text;
}
