package io.gavel.reporter.kafka;

/** The export has stopped, and waiting would not help. The message is one sentence for an operator. */
public final class ExportException extends RuntimeException
{
    private static final long serialVersionUID = 1L;

    ExportException(final String message)
    {
        super(message);
    }
}
