/** Reports for servers, which have other work and must not be held up by them. */
package io.gavel.reporter.serve;
