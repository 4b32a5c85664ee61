package io.gavel.broker.books;

import java.time.Instant;

/** A split or a dividend in the books: one, however many venues make it. Ids ascend in the order of booking. */
record Action(long actionId, Instant madeAt, Terms terms)
{
}
