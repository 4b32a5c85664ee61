/** The smart order router: it reads the venues' books, splits an order over them, and works it over time. */
package io.gavel.broker.route;
