import { useLayoutEffect, useState } from 'preact/hooks';

const EVENTS = ['beforeprint', 'afterprint'] as const;

/** Shared, because a component that is mounted for printing has missed the event. */
let isPagePrinting = false;

/** Whether the page is being laid out for paper. */
export function usePrinting(): boolean {
  const [isPrinting, setPrinting] = useState(isPagePrinting);
  useLayoutEffect(() => {
    const update = ({ type }: Event): void => {
      isPagePrinting = type === 'beforeprint';
      setPrinting(isPagePrinting);
    };
    for (const type of EVENTS) window.addEventListener(type, update);
    return () => {
      for (const type of EVENTS) window.removeEventListener(type, update);
    };
  }, []);
  return isPrinting;
}
