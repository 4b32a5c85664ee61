package io.gavel.cluster;

/** What a node's process is doing. In any state but the first it takes no part in the venue, and has that as its role. */
public enum NodeState
{
    RUNNING(""),
    STANDBY("copies the venue, and waits to be made a member or to be promoted"),
    PREPARED("has made its data directory from its copy, and waits for its seat"),
    HELD("has stopped for a change of members"),
    WAITING("does not start until its standby region says that it has not been promoted"),
    RETIRED("is no member of the venue any more");

    private final String meaning;

    NodeState(final String meaning)
    {
        this.meaning = meaning;
    }

    /** What follows "node 1" in a sentence. */
    public String meaning()
    {
        return meaning;
    }
}
