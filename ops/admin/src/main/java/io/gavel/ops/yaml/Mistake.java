package io.gavel.ops.yaml;

/** What is wrong in a file that a person wrote. Its message begins with the file and the line. */
public final class Mistake extends IllegalArgumentException
{
    private static final long serialVersionUID = 1L;

    public Mistake(final String message)
    {
        // It may quote a value, and has to stay one line on a terminal.
        super(message.replaceAll("\\p{Cc}", "?"));
    }
}
