import { Component, type ComponentChildren } from 'preact';
import { markFigureUnavailable } from '../../article/index.ts';

interface ErrorBoundaryProps {
  /** The simulation's id, used to link to its static fallback. */
  readonly id: string;
  /** The ID of the static fallback, if it is not the summary of the first scripted run. */
  readonly fallbackId?: string;
  readonly children: ComponentChildren;
}

/** Shows an error message if a simulation throws, and reports the error to the browser. */
export class ErrorBoundary extends Component<ErrorBoundaryProps, { readonly broken: boolean }> {
  override state = { broken: false };

  override componentDidCatch(error: unknown): void {
    reportError(error);
    markFigureUnavailable(this.props.id);
    this.setState({ broken: true });
  }

  override render(): ComponentChildren {
    const { id, fallbackId = `${id}-story`, children } = this.props;
    if (!this.state.broken) return children;
    return (
      <p class="simulation broken" role="alert">
        This simulation stopped because of an internal error.{' '}
        <a href={`#${fallbackId}`}>Read a summary instead.</a>
      </p>
    );
  }
}
