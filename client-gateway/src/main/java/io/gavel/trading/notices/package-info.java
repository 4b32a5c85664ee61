/** What the notifier tells traders, and the routes by which they choose it and set alerts. */
package io.gavel.trading.notices;
