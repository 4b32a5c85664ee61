/** The rules of the broker's books. Everything here runs inside one transaction, and talks to no venue. */
package io.gavel.broker.books;
