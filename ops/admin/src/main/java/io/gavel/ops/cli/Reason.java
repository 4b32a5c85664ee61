package io.gavel.ops.cli;

import io.gavel.client.GavelOperator;
import io.gavel.venue.Why;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

import java.io.IOException;

/** Why an operator does what a command does; the venue's events keep it. A mixin. */
public final class Reason
{
    /** Refuses what the venue would. */
    static final class Converter implements ITypeConverter<String>
    {
        @Override
        public String convert(final String text)
        {
            return Errors.converted(text, Why::check);
        }
    }

    @Option(names = "--why", paramLabel = "TEXT", converter = Converter.class,
        description = "The reason, for the record: one line of up to 64 bytes. Required, but a terminal " +
        "shows what the command will do and asks for it.")
    private String why;

    /** Refuses a call without a reason, unless somebody is there to be asked. */
    public void check(final Output output)
    {
        output.refuseIf(why == null && !output.caller().isPerson(), "Missing required option: '--why=TEXT'");
    }

    /**
     * Tells a person what will be done, and asks for the reason where none was given.
     *
     * @throws CommandFailure where the person gives none.
     */
    public void announce(final Output output, final VenueOptions venue, final String plan) throws IOException
    {
        why = announce(output, venue, plan, why);
    }

    private static String announce(final Output output, final VenueOptions venue, final String plan, final String given)
        throws IOException
    {
        if (!output.caller().isPerson())
        {
            return given;
        }
        output.progress("At " + venue.name(output) + ":\n  " + plan);
        String reason = given;
        while (reason == null)
        {
            final String answer = output.caller().ask("Why? (Enter alone cancels) ");
            if (answer.isEmpty())
            {
                throw new CommandFailure("cancelled, nothing was changed");
            }
            try
            {
                reason = new Converter().convert(answer);
            }
            catch (final TypeConversionException e)
            {
                output.progress(e.getMessage());
            }
        }
        return reason;
    }

    /** The operator's calls, with this reason. */
    public GavelOperator of(final GavelOperator operator)
    {
        return operator.because(why);
    }

    /** A reason that may be left out, for commands that people gave before there were reasons. A mixin. */
    public static final class Optional
    {
        @Option(names = "--why", paramLabel = "TEXT", converter = Converter.class,
            description = "The reason, for the record (default: " + GavelOperator.UNSPECIFIED + ").")
        private String why;

        /** Tells a person what will be done, and asks for the reason where none was given. */
        public void announce(final Output output, final VenueOptions venue, final String plan) throws IOException
        {
            why = Reason.announce(output, venue, plan, why);
        }

        /** The operator's calls, with this reason. */
        public GavelOperator of(final GavelOperator operator)
        {
            return operator.because(why == null ? GavelOperator.UNSPECIFIED : why);
        }
    }
}
