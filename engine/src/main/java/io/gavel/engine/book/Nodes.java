package io.gavel.engine.book;

import io.gavel.engine.rule.InvariantViolation;

/**
 * Orders and price levels in one array, in units of four ints: an order takes two, a level one. A handle is the number
 * of a unit, and stays when the array grows: an order's is twice its slot, a level's is below NIL. Levels come in pages
 * of eight neighbouring prices, each with orders or without: a page has a header, its levels, and what is beyond an int
 * of their totals. A page's handle is its header's.
 * <p>
 * What {@link OrderPool} is made of stands in layers of one object, so that a book finds each array by one load.
 */
class Nodes
{
    /** No order and no level. */
    static final int NIL = -1;

    /** Ints of a unit, as a shift. */
    static final int UNIT_SHIFT = 2;

    // Fields that an order and a level share: a level is the sentinel of the ring of its orders.
    static final int PREV = 1;
    static final int NEXT = 2;

    // Fields of an order.
    static final int LOTS = 0;
    /**
     * NIL while an allocated order is in no book, FREE where the slot isn't allocated. No other unit is NIL or less
     * here, so that one look at it tells that a handle is an order's, and what it is in.
     */
    static final int LEVEL = 3;
    static final int FREE = 0;
    /** Of an allocated order: its generation. Of a free slot: the next generation, negated. */
    static final int GENERATION = 4;
    static final int INSTRUMENT = 5;
    static final int KEY_LOW = 6;
    static final int KEY_HIGH = 7;

    // Fields of a level. Invariant: the total equals the sum of its orders' lots, the count the number of its orders.
    /** Lots below 2^30. */
    static final int TOTAL = 0;
    static final int COUNT = 3;

    // Fields of a page's header.
    /** The key of its first level. */
    static final int FIRST_LOW = 0;
    static final int FIRST_HIGH = 1;
    /** The tree node that it stands in. Of a free page. */
    static final int PARENT = 2;
    /** A bit for each level that has orders. */
    static final int BITS = 3;

    /** Levels of a page, as a shift. */
    static final int PAGE_SHIFT = 3;
    /** Of a key: which level of its page it is. */
    static final int PAGE_MASK = (1 << PAGE_SHIFT) - 1;

    private static final int PAGE_LEVELS = 1 << PAGE_SHIFT;
    /** Where a page has the totals of its levels in units of 2^30 lots. */
    private static final int HIGH = (1 + PAGE_LEVELS) << UNIT_SHIFT;
    private static final int PAGE_UNITS = 1 + PAGE_LEVELS + (PAGE_LEVELS >> UNIT_SHIFT);

    /** A page that is there for nothing but to be looked at: no key is that of a level in it. */
    static final int NO_PAGE = -1 - PAGE_UNITS;

    private static final int TOTAL_SHIFT = 30;
    private static final int INITIAL_ORDERS = 1_024;
    private static final int INITIAL_PAGES = 64;
    /** As many as an array can hold. No more than one is needed for each order. */
    private static final int PAGES_MAX = 1 << 25;

    /** The units. Replaced when it grows: nobody may keep it over an allocation. */
    int[] array;

    /** Added to a handle gives the number of its unit in the array. */
    int base;

    /** Places in the tables of pages that were enlarged, of all books: see {@link PageTable}. */
    int pagePlaces;

    /** The most pages that there were. */
    int pagesPeak;

    final int ordersMax;
    private final int pagesMax;
    private int orderCapacity;
    private int pageCapacity;
    private int pagesUsed;
    private int pageCount;
    private int freePage = NO_PAGE;

    Nodes(final int ordersMax)
    {
        this.ordersMax = ordersMax;
        pagesMax = Math.min(ordersMax, PAGES_MAX);
        orderCapacity = Math.min(INITIAL_ORDERS, ordersMax);
        pageCapacity = Math.min(INITIAL_PAGES, pagesMax);
        base = base(pageCapacity);
        array = new int[(base + handle(orderCapacity)) << UNIT_SHIFT];
        // No page begins with this key, whatever is asked for: it is no multiple of eight.
        clearPage(NO_PAGE, 1, 0);
    }

    private static int base(final int pages)
    {
        return (pages + 1) * PAGE_UNITS + 1;
    }

    static int handle(final int order)
    {
        return order << 1;
    }

    static int order(final int handle)
    {
        return handle >> 1;
    }

    final int at(final int handle)
    {
        return (handle + base) << UNIT_SHIFT;
    }

    final int atOrder(final int order)
    {
        return (handle(order) + base) << UNIT_SHIFT;
    }

    /** A field of a level, or one that levels and orders share. */
    final int get(final int handle, final int field)
    {
        return array[at(handle) + field];
    }

    final int ofOrder(final int order, final int field)
    {
        return array[atOrder(order) + field];
    }

    static long keyAt(final int[] array, final int atOrder)
    {
        return ((long)array[atOrder + KEY_HIGH] << 32) | (array[atOrder + KEY_LOW] & 0xFFFF_FFFFL);
    }

    static int page(final int level)
    {
        return level - Math.floorMod(level - NO_PAGE, PAGE_UNITS);
    }

    /** The key of a page's first level. */
    final long firstKey(final int page)
    {
        final int at = at(page);
        return ((long)array[at + FIRST_HIGH] << 32) | (array[at + FIRST_LOW] & 0xFFFF_FFFFL);
    }

    final long levelKey(final int level)
    {
        final int page = page(level);
        return firstKey(page) + level - page - 1;
    }

    final long levelTotal(final int level)
    {
        final int page = page(level);
        return ((long)array[at(page) + HIGH + level - page - 1] << TOTAL_SHIFT) + get(level, TOTAL);
    }

    /** Changes the total of a level by at most {@code Limits.ORDER_LOTS_MAX} either way, which is below 2^30. */
    static void addToTotal(final int[] array, final int atLevel, final int key, final int lots)
    {
        final int total = array[atLevel + TOTAL] + lots;
        array[atLevel + TOTAL] = total;
        if (0 != total >>> TOTAL_SHIFT)
        {
            carry(array, atLevel, key & PAGE_MASK, total);
        }
    }

    private static void carry(final int[] array, final int atLevel, final int index, final int total)
    {
        array[atLevel + TOTAL] = total & (1 << TOTAL_SHIFT) - 1;
        array[atLevel - ((1 + index) << UNIT_SHIFT) + HIGH + index] += total >> TOTAL_SHIFT;
    }

    /** Makes room for the orders 0 to count - 1. */
    final void ensureOrders(final int count)
    {
        if (count > orderCapacity)
        {
            grow(Math.max(count, doubled(orderCapacity, ordersMax)), pageCapacity);
        }
    }

    /** Makes room for so many pages, or as many as there may be. */
    final void ensurePages(final int count)
    {
        if (count > pageCapacity && pageCapacity < pagesMax)
        {
            grow(orderCapacity, Math.min(pagesMax, Math.max(count, doubled(pageCapacity, pagesMax))));
        }
    }

    final int pageCount()
    {
        return pageCount;
    }

    /** A page of levels without orders, the first of which has the key. */
    final int allocatePage(final long firstKey, final int parent)
    {
        final int page;
        if (NO_PAGE != freePage)
        {
            page = freePage;
            freePage = get(page, PARENT);
        }
        else
        {
            if (pagesUsed == pagesMax)
            {
                throw new InvariantViolation("more than the " + pagesMax + " pages of price levels that there may be");
            }
            ensurePages(pagesUsed + 1);
            page = NO_PAGE - ++pagesUsed * PAGE_UNITS;
        }
        pagesPeak = Math.max(pagesPeak, ++pageCount);
        clearPage(page, firstKey, parent);
        return page;
    }

    private void clearPage(final int page, final long firstKey, final int parent)
    {
        final int[] units = array;
        final int at = at(page);
        units[at + FIRST_LOW] = (int)firstKey;
        units[at + FIRST_HIGH] = (int)(firstKey >> 32);
        units[at + PARENT] = parent;
        units[at + BITS] = 0;
        for (int i = 0; i < PAGE_LEVELS; i++)
        {
            final int atLevel = at + ((1 + i) << UNIT_SHIFT);
            units[atLevel + TOTAL] = 0;
            units[atLevel + PREV] = page + 1 + i;
            units[atLevel + NEXT] = page + 1 + i;
            units[atLevel + COUNT] = 0;
            units[at + HIGH + i] = 0;
        }
    }

    final void freePage(final int page)
    {
        array[at(page) + PARENT] = freePage;
        freePage = page;
        pageCount--;
    }

    private static int doubled(final int capacity, final int most)
    {
        return (int)Math.min(most, 2L * capacity);
    }

    private void grow(final int newOrderCapacity, final int newPageCapacity)
    {
        final int newBase = base(newPageCapacity);
        final int[] grown = new int[(newBase + handle(newOrderCapacity)) << UNIT_SHIFT];
        // Levels lie below the base and orders above it, so that both keep their handles.
        System.arraycopy(array, 0, grown, (newBase - base) << UNIT_SHIFT, array.length);
        array = grown;
        base = newBase;
        orderCapacity = newOrderCapacity;
        pageCapacity = newPageCapacity;
    }
}
