package io.gavel.text;

import java.io.IOException;

/** A file's text is wrong or ambiguous. The message names file, line and cause. */
public final class TextException extends IOException
{
    private static final long serialVersionUID = 1L;

    /** Counted from 1, or 0. */
    private final long line;

    /** The message without file and line. */
    private final String problem;

    /**
     * Describes a problem.
     *
     * @param line counted from 1, or 0 where the whole file is meant.
     */
    public TextException(final String file, final long line, final String problem)
    {
        super(file + (0 == line ? "" : " line " + line) + ": " + problem);
        this.line = line;
        this.problem = problem;
    }

    /** Counted from 1, or 0 where the whole file is meant. */
    public long line()
    {
        return line;
    }

    /** The message without file and line. */
    public String problem()
    {
        return problem;
    }
}
