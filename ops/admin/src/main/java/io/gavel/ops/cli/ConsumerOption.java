package io.gavel.ops.cli;

import io.gavel.venue.ConsumerPlace;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;

/** The name under which a server holds the nodes' retention back. A mixin. */
public final class ConsumerOption
{
    @Option(names = "--consumer", paramLabel = "NAME", converter = Name.class,
        description = "The name under which the nodes keep the events that this server has not stored yet, or none " +
        "(default: from this machine and its directory).")
    private String name;

    /** Refuses what no consumer may be called. */
    public static final class Name implements ITypeConverter<String>
    {
        @Override
        public String convert(final String text)
        {
            return Errors.converted(text, ConsumerPlace::checkName);
        }
    }

    /** Null for the default. */
    public String name()
    {
        return name;
    }
}
