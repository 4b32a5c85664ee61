package io.gavel.ops.cli;

import io.gavel.schema.RejectReason;
import java.util.ResourceBundle;

/** What a reject reason means, and what to change: the sentences are in {@code rejections.properties}. */
public final class Rejections
{
    private static final ResourceBundle HINTS = ResourceBundle.getBundle("io.gavel.ops.cli.rejections");

    private Rejections()
    {
    }

    /** For a person: the reason's name, and a sentence that says what to change. */
    public static String sentence(final RejectReason reason)
    {
        if (reason == RejectReason.NULL_VAL)
        {
            return "for a reason that this build does not know; use one of the venue's version";
        }
        return HINTS.containsKey(reason.name()) ? reason.name() + ": " + HINTS.getString(reason.name()) : reason.name();
    }
}
