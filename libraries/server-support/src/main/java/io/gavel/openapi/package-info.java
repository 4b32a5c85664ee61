/** Shows an OpenAPI document as a page. */
package io.gavel.openapi;
