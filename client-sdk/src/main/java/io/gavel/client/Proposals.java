package io.gavel.client;

import java.util.List;

/**
 * Two-person control as it is now.
 *
 * @param waiting the proposals that the asker's role may confirm, his own among them.
 */
public record Proposals(boolean isControlOn, List<Proposal> waiting)
{
}
