package io.gavel.cluster.storage;

/** A node's files are corrupt, so that what follows cannot be read. */
public final class FaultException extends StorageException
{
    private static final long serialVersionUID = 1L;

    /** What is wrong. */
    private final transient Fault fault;

    public FaultException(final Fault fault)
    {
        super(fault.sentence());
        this.fault = fault;
    }

    /** What is wrong. */
    public Fault fault()
    {
        return fault;
    }

    /** For a reader that ends at its first fault. */
    public static void raise(final Fault fault)
    {
        throw new FaultException(fault);
    }
}
