package io.gavel.engine.rule;

import io.gavel.venue.Feature;
import io.gavel.venue.SchemaVersion;

import java.util.ArrayList;
import java.util.List;

/**
 * Which rules the state machine follows. A log is executed by the rules that held when it was written, on every build:
 * a later version holds from the command on that activates it, and is in every snapshot after it.
 */
public final class Behaviour
{
    /** The rules of release 113992e2. */
    public static final int FIRST = 1;

    /** Brings strict venues, and commands that change credentials. */
    public static final int SECOND = 2;

    /** Brings capacity, delisting, and days that roll. */
    public static final int FIFTH = 5;

    /** Brings corporate actions. */
    public static final int SIXTH = 6;

    /** Brings batches of commands. */
    public static final int SEVENTH = 7;

    /** Brings the log of corporate actions, outside ids, and symbols with suffixes. */
    public static final int EIGHTH = 8;
    /** Brings shards. */
    public static final int NINTH = 9;

    /** Brings funding, onboarding, rebates and fee tiers. */
    public static final int TENTH = 10;

    /** Leaves out the late copy of a stop that comes with its release, and ends busts with a move for good. */
    public static final int ELEVENTH = 11;

    /** The newest rules that the engine has. A new venue begins with them. */
    public static final int NEWEST = SchemaVersion.behaviourOf(SchemaVersion.NEWEST.number());

    // Newest version that this build can execute.
    private final int versionMax;
    private final List<Runnable> schemaTasks = new ArrayList<>();
    private int version = FIRST;
    private SchemaVersion schema = SchemaVersion.FIRST;
    // As the log says: the same on every node, whatever its own build.
    private int leaderVersionMax = FIRST;
    private boolean isStrict;

    public Behaviour(final int versionMax)
    {
        if (versionMax < FIRST)
        {
            throw new IllegalArgumentException("expected a behaviour version from " + FIRST + ", actual " + versionMax);
        }
        this.versionMax = versionMax;
    }

    public int version()
    {
        return version;
    }

    /** Whether the rules in force have a feature. */
    public boolean has(final Feature feature)
    {
        return version >= feature.behaviour();
    }

    /** The newest messages that the venue accepts, and the form of its events and snapshots. */
    public SchemaVersion schema()
    {
        return schema;
    }

    /** The newest version that the build of the leader can execute. */
    public int leaderVersionMax()
    {
        return leaderVersionMax;
    }

    /** A leader begins its term: newest version of its build, below 1 where the log does not say. */
    public void leaderVersionMax(final int knownUpTo)
    {
        leaderVersionMax = Math.max(FIRST, knownUpTo);
    }

    /** Whether the nodes refuse callers that do not prove who they are. */
    public boolean isStrict()
    {
        return isStrict;
    }

    public void strict(final boolean value)
    {
        isStrict = value;
    }

    /** The first entry of a log: a new venue has all rules of its first leader's build, and is strict if they allow. */
    public void beginVenue()
    {
        activate(leaderVersionMax);
        isStrict = version >= SECOND;
    }

    /** Puts back what a snapshot has. */
    public void restore(final int current, final int leaderKnowsUpTo)
    {
        version = current;
        useSchemaOf(current);
        leaderVersionMax = leaderKnowsUpTo;
    }

    /** Whether this build can execute a version; where not, the node has to stop. */
    public boolean isKnown(final int other)
    {
        return other <= versionMax;
    }

    /** The newest version that this build executes. */
    public int versionMax()
    {
        return versionMax;
    }

    /** Puts rules into force; an {@link UnknownBehaviour} says where this build does not have them. */
    public void activate(final int next)
    {
        if (!isKnown(next))
        {
            throw new UnknownBehaviour("the log activates", next, versionMax);
        }
        version = next;
        useSchemaOf(next);
    }

    /** Has a task run after each change of {@link #schema()}, so that no command has to ask for one. */
    public void afterSchemaChange(final Runnable task)
    {
        schemaTasks.add(task);
    }

    private void useSchemaOf(final int behaviourVersion)
    {
        schema = SchemaVersion.under(behaviourVersion);
        schemaTasks.forEach(Runnable::run);
    }
}
