import { $mayAnimate } from '../../../browser/animation.ts';
import { adoptStyles } from '../../styles/adopt-styles.ts';
import { trafficStyles } from './traffic-styles.ts';

/** Lets the traffic in an element move while it is on screen. Returns a function that ends this. */
export function animateTraffic(area: Element): () => void {
  adoptStyles(trafficStyles);
  let isOnScreen = false;
  const update = (): void => {
    area.toggleAttribute('data-animated', isOnScreen && $mayAnimate.get());
  };
  const observer = new IntersectionObserver((entries) => {
    isOnScreen = entries.at(-1)?.isIntersecting ?? false;
    update();
  });
  observer.observe(area);
  const stopListening = $mayAnimate.listen(update);
  return () => {
    observer.disconnect();
    stopListening();
  };
}
