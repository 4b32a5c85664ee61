/** How much memory the state may take, and who is refused first when it runs out. */
package io.gavel.engine.capacity;
