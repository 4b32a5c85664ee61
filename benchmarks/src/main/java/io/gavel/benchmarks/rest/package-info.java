/** Orders over REST, beside an HTTP echo that checks the same signature. */
package io.gavel.benchmarks.rest;
