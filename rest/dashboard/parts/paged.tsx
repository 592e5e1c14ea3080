import {ChevronLeft, ChevronRight} from 'lucide';
import type {ComponentChildren, VNode} from 'preact';
import {useEffect, useState} from 'preact/hooks';

import {w} from '../words/current';
import {IconButton} from './controls';
import {Empty} from './layout';

export interface Paging {
  page: {limit: number; offset: number};
  setOffset: (offset: number) => void;
}

/** Goes back to the first page when `filter` changes. */
export function usePaging(filter?: string, limit = 25): Paging {
  const [at, setAt] = useState({filter, offset: 0});
  return {page: {limit, offset: at.filter === filter ? at.offset : 0}, setOffset: (offset) => setAt({filter, offset})};
}

/** One page of a list, whose children are `li`. */
export function Paged({
  by,
  total,
  empty,
  children,
}: {
  by: Paging;
  total: number;
  empty: string;
  children: ComponentChildren;
}): VNode {
  const {
    page: {limit, offset},
    setOffset,
  } = by;
  useEffect(() => {
    if (offset > 0 && offset >= total) setOffset(0);
  }, [offset, total]);
  if (total === 0) return <Empty says={empty} />;
  return (
    <>
      <ul class="items">{children}</ul>
      {total > limit && (
        <p class="pager">
          {w.pageOf(offset + 1, Math.min(offset + limit, total), total)}
          <IconButton
            icon={ChevronLeft}
            label={w.previous}
            isOff={offset === 0}
            act={() => setOffset(offset - limit)}
          />
          <IconButton
            icon={ChevronRight}
            label={w.next}
            isOff={offset + limit >= total}
            act={() => setOffset(offset + limit)}
          />
        </p>
      )}
    </>
  );
}
