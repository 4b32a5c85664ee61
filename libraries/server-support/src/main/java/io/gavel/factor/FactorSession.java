package io.gavel.factor;

/** The session of somebody whose password was right, whether he has shown a second factor or not. */
public interface FactorSession
{
    /** The key of his row in the {@link FactorStore}. */
    String owner();

    /** What his authenticator calls the account. */
    String name();

    /** Tells this session from his others. */
    String id();

    /** Whether he must have a factor. */
    boolean isRequired();

    /** Whether he has shown a factor of this enrolment in the last few minutes. */
    boolean isFresh(long enrolment);

    /** He has just shown a factor, added one, or removed one of several. */
    void onProved(long enrolment);

    /** A factor was removed, which may be in somebody else's hands. Ends what the new enrolment has not ended. */
    default void onRemoved()
    {
    }

    /** Records what was done, in a sentence without secrets. */
    void audit(String sentence);
}
