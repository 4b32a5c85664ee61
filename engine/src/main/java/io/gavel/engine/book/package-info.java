/**
 * The order books: price-time priority over one pool of orders. Nothing here knows money, accounts or events.
 * <p>
 * Orders and price levels stand in one {@code int[]}; a level is the sentinel of the ring of its orders, so that
 * linking and unlinking have no branches; eight neighbouring levels are a page, and a table leads from a price to its
 * page, a 64-way tree from one to the next. What a call costs depends on neither the orders nor the levels that are
 * there.
 */
package io.gavel.engine.book;
