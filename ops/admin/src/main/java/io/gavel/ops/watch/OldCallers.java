package io.gavel.ops.watch;

import io.gavel.engine.rule.Behaviour;
import io.gavel.ops.remote.NodeStatus;
import tools.jackson.databind.JsonNode;

import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Whether a venue still serves callers that do not prove who they are, as the nodes that answer tell it.
 *
 * @param areServed   false where the venue is strict, or no node knows yet.
 * @param isActivated whether the venue has the rules that let it be strict.
 * @param names       of those that a node has served in the last minute, sorted.
 */
public record OldCallers(boolean areServed, boolean isActivated, List<String> names)
{
    /** What it means that they are served. */
    public static final String HARM = "The venue is not strict: it serves callers that do not prove who they are.";

    /** The node that has executed most knows best. One of release 113992e2 says nothing, and is not strict. */
    public static OldCallers of(final VenueStatus status)
    {
        final TreeSet<String> names = new TreeSet<>();
        NodeStatus newest = null;
        for (final NodeStatus node : status.answers())
        {
            for (final JsonNode name : node.document().path("oldCallers"))
            {
                names.add(name.asString());
            }
            if (node.behaviourVersion() > 0 && (newest == null || node.eventSeq() > newest.eventSeq()))
            {
                newest = node;
            }
        }
        return new OldCallers(newest != null && !newest.document().path("strict").asBoolean(),
            newest != null && newest.behaviourVersion() >= Behaviour.SECOND, List.copyOf(names));
    }

    /** Who they are, as a sentence. */
    public String who()
    {
        return names.isEmpty() ? "No node reports an old caller in the last minute." :
            "Still old: " + String.join(", ", names) + ".";
    }

    /** What leads to a strict venue. */
    public String nextStep()
    {
        return (isActivated ? "" : "Upgrade every node, and type ./gavel activate " + Behaviour.SECOND + ". ") +
            (names.isEmpty() ? "Type" : "Upgrade the old callers, then type") + " ./gavel strict on.";
    }

    /** Why strictness can't be changed yet. Where no node tells its rules, the venue has to decide. */
    public Optional<String> objection()
    {
        return areServed && !isActivated ? Optional.of(nextStep()) : Optional.empty();
    }

    /** What a change of strictness will do, for who is about to make it. */
    public String plan(final boolean isStrict)
    {
        return !isStrict ? "The nodes will serve callers that do not prove who they are. Whoever reaches a node can " +
            "then act for such a caller." : "The nodes will refuse callers that do not prove who they are. " +
            (names.isEmpty() ? who() : "This cuts off: " + String.join(", ", names) + ".");
    }
}
