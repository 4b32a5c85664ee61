package io.gavel.ops.cli;

/** The colours of a terminal. Each only repeats what the words say. */
public enum Colour
{
    RED(31), GREEN(32), YELLOW(33);

    private final int code;

    Colour(final int code)
    {
        this.code = code;
    }

    /** The text in this colour, where the caller has colours; else as it is. */
    public String paint(final String text, final Caller caller)
    {
        return caller.hasColour() ? "\033[" + code + "m" + text + "\033[0m" : text;
    }
}
