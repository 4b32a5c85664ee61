/** Background threads, for libraries and servers alike. */
package io.gavel.threads;
