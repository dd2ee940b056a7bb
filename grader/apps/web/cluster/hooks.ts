import type { RefObject } from 'preact';
import { useEffect, useLayoutEffect, useReducer, useState } from 'preact/hooks';

export interface Observable {
  subscribe(listener: () => void): () => void;
}

/** Renders the component again whenever the object reports a change. */
export function useChanges(observable: Observable): void {
  const [, render] = useReducer((count: number) => count + 1, 0);
  useLayoutEffect(() => observable.subscribe(() => render(undefined)), [observable]);
}

export function useSize(element: RefObject<Element | null>): { readonly width: number; readonly height: number } {
  const [size, setSize] = useState({ width: 0, height: 0 });
  useEffect(() => {
    const observer = new ResizeObserver(([entry]) => {
      const { width = 0, height = 0 } = entry?.contentRect ?? {};
      // A hidden element keeps its last size.
      if (width > 0) setSize({ width, height });
    });
    if (element.current) observer.observe(element.current);
    return () => observer.disconnect();
  }, [element]);
  return size;
}

export function prefersReducedMotion(): boolean {
  return matchMedia('(prefers-reduced-motion: reduce)').matches;
}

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
