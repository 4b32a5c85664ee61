package io.gavel.broker.route;

import java.math.BigDecimal;

/** A quantity at one price of a book. */
record Level(BigDecimal price, BigDecimal quantity)
{
}
