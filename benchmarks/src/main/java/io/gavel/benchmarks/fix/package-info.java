/** Orders over FIX, beside a bare acceptor of the same engine. */
package io.gavel.benchmarks.fix;
