package io.gavel.ops.doctor;

import io.gavel.priority.Priorities;

import java.io.IOException;
import java.util.stream.Stream;

/** Says how orders go first on a busy machine. Each way is in order, as a node may have a machine to itself. */
final class PriorityChecks
{
    private static final String CHECK = "priorities";

    private PriorityChecks()
    {
    }

    /**
     * For servers that this user starts. A unit of systemd or a container may have other rights, and a node may forgo
     * real-time priority.
     */
    static Finding ofThisUser() throws IOException
    {
        return Finding.ok(CHECK, "in servers that this user starts, " + meaning(Priorities.possible()));
    }

    /** @param text as the node's status has it. */
    static Finding ofNode(final int nodeId, final String text)
    {
        final String check = CHECK + " of node " + nodeId;
        return Stream.of(Priorities.values()).filter(each -> each.text().equals(text)).findFirst()
            .map(priorities -> Finding.ok(check, meaning(priorities)))
            .orElse(Finding.unknown(check, "it has just started, or runs an earlier release"));
    }

    private static String meaning(final Priorities priorities)
    {
        return switch (priorities)
        {
            case REAL_TIME -> "the order path has real-time priority";
            case NICE -> "other threads give way to the order path. With CAP_SYS_NICE it goes first, unless it " +
                "spins, or its node has the durability page-cache and at most four cores";
            case OFF -> "all threads are alike: " + Priorities.VARIABLE + " is off, or this system gives no priorities";
        };
    }
}
