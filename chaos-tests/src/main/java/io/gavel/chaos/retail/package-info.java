/** The retail broker as processes, customers who trade there over REST, and the check of their accounts. */
package io.gavel.chaos.retail;
