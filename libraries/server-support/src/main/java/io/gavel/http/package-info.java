/** What the venue's HTTP servers share: their settings, limits, errors and downloads. */
package io.gavel.http;
