import type { RosterCell } from '../marking/holds.ts';

/* Recognizes text that may be a date or an extension, in any language. It errs on the side of finding one. */

const LIKE_EXTENSION =
  /exten|\bext\b|late.?pass|new.?date|slip|deadline|\bdue\b|days|extra.?(?:time|hours)|grace|accommodation|verläng|frist|prolong|prórroga/i;
const LIKE_DURATION = /^\+? ?\d{1,3} ?(?:w|weeks?|d|days?|h|hours?|tage?n?|jours?|días?)$/i;
const LIKE_DATE = [
  // 2026-12-22, 2026年12月22日
  /(?<!\p{Nd})\p{Nd}{4}\P{Nd}{1,2}\p{Nd}{1,2}\P{Nd}{1,2}\p{Nd}{1,2}(?!\p{Nd})/u,
  // 22/12/26, 22.12.2026, 22.12.
  /(?<![\d.,])\d{1,2}([./-])\d{1,2}(?:\1\d{2,4}|\.)(?!\d)/,
  // 22 de dezembro de 2026, December 22, 2026
  /(?<!\p{Nd})\p{Nd}{1,2}\P{Nd}{1,24}(?:20|25|14|۱۴|٢٠)\p{Nd}{2}(?!\p{Nd})/u,
  // Dec 22, 22 Dec
  /\b(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*\.? \d{1,2}(?:st|nd|rd|th)?\b|\b\d{1,2}(?:st|nd|rd|th)? (?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)/i,
];

export function looksLikeDate(text: string): boolean {
  return LIKE_DATE.some((pattern) => pattern.test(text));
}

/** Whether a cell of an unknown column may give a student more time without naming a date. */
export function looksLikeExtension({ heading, text }: RosterCell): boolean {
  if (/^(?:[0.,:]+|no|none|false)$/i.test(text)) return false;
  return LIKE_EXTENSION.test(heading) || LIKE_EXTENSION.test(text) || LIKE_DURATION.test(text);
}
