package io.gavel.ops;

import io.gavel.client.GavelClient;
import io.gavel.monitoring.LogFormat;
import io.gavel.names.JvmNames;
import io.gavel.ops.apply.ApplyCommand;
import io.gavel.ops.apply.ExportCommand;
import io.gavel.ops.backup.BackupCommand;
import io.gavel.ops.backup.ConsumerCommand;
import io.gavel.ops.backup.LostCommand;
import io.gavel.ops.backup.OpenCommand;
import io.gavel.ops.backup.PurgeCommand;
import io.gavel.ops.backup.RebuildNodeCommand;
import io.gavel.ops.backup.RecoverCommand;
import io.gavel.ops.backup.RestoreCommand;
import io.gavel.ops.carry.UpgradeCommand;
import io.gavel.ops.cli.AccountArgument;
import io.gavel.ops.cli.Caller;
import io.gavel.ops.cli.CommandProvider;
import io.gavel.ops.cli.DurationConverter;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.clientgateway.ClientGatewayCommand;
import io.gavel.ops.clientgateway.KeyCommand;
import io.gavel.ops.doctor.DoctorCommand;
import io.gavel.ops.dropcopy.DropCopyCommand;
import io.gavel.ops.explain.ExplainCommand;
import io.gavel.ops.fix.FixCommand;
import io.gavel.ops.funding.FundingCommand;
import io.gavel.ops.itch.ItchCommand;
import io.gavel.ops.launcher.CompletionCommand;
import io.gavel.ops.launcher.ContextCommand;
import io.gavel.ops.launcher.CredentialCommand;
import io.gavel.ops.launcher.DistCommand;
import io.gavel.ops.launcher.Examples;
import io.gavel.ops.launcher.HelpWord;
import io.gavel.ops.launcher.ModuleCommand;
import io.gavel.ops.launcher.Tasks;
import io.gavel.ops.launcher.TestCommand;
import io.gavel.ops.market.BustCommand;
import io.gavel.ops.market.CalendarCommand;
import io.gavel.ops.market.CloseDayCommand;
import io.gavel.ops.market.CollarCommand;
import io.gavel.ops.market.CorrectCommand;
import io.gavel.ops.market.DayRollCommand;
import io.gavel.ops.market.FeesCommand;
import io.gavel.ops.market.HaltCommand;
import io.gavel.ops.market.PhaseCommand;
import io.gavel.ops.market.ResumeCommand;
import io.gavel.ops.members.MembersCommand;
import io.gavel.ops.members.PromoteCommand;
import io.gavel.ops.risk.KillCommand;
import io.gavel.ops.risk.LimitCommand;
import io.gavel.ops.risk.ReleaseCommand;
import io.gavel.ops.servers.AlertsCommand;
import io.gavel.ops.servers.GatewayCommand;
import io.gavel.ops.servers.NodeCommand;
import io.gavel.ops.shard.CourierCommand;
import io.gavel.ops.shard.ShardCommand;
import io.gavel.ops.shell.ShellCommand;
import io.gavel.ops.sizing.CapacityCommand;
import io.gavel.ops.sizing.PlanCommand;
import io.gavel.ops.status.BookCommand;
import io.gavel.ops.status.HashCommand;
import io.gavel.ops.status.SnapshotCommand;
import io.gavel.ops.status.StatusCommand;
import io.gavel.ops.status.TopCommand;
import io.gavel.ops.status.TradesCommand;
import io.gavel.ops.storage.AuditCommand;
import io.gavel.ops.storage.DescribeCommand;
import io.gavel.ops.storage.DiffCommand;
import io.gavel.ops.storage.LogCommand;
import io.gavel.ops.storage.SnapshotsCommand;
import io.gavel.ops.storage.VerifyCommand;
import io.gavel.ops.trading.AccountCommand;
import io.gavel.ops.trading.AssetCommand;
import io.gavel.ops.trading.CorporateActionCommand;
import io.gavel.ops.trading.InstantConverter;
import io.gavel.ops.trading.InstrumentCommand;
import io.gavel.ops.trading.OrderCommand;
import io.gavel.ops.trading.ParticipantCommand;
import io.gavel.ops.trading.ProposalCommand;
import io.gavel.ops.trading.StaffCommand;
import io.gavel.ops.trading.WhyCommand;
import io.gavel.ops.upgrade.ActivateCommand;
import io.gavel.ops.venue.CertificateCommand;
import io.gavel.ops.venue.DownCommand;
import io.gavel.ops.venue.InitCommand;
import io.gavel.ops.venue.KitCommand;
import io.gavel.ops.venue.ThreadClasses;
import io.gavel.ops.venue.UpCommand;
import io.gavel.process.FatalErrors;
import io.gavel.settings.Settings;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

import java.io.PrintWriter;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.channels.spi.SelectorProvider;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The command line of the exchange. Every command prints for a person, or with {@code --json} one JSON document, on
 * standard output; progress, logs and errors go to standard error. The exit status is 0 only where the command did what
 * it says, 2 for a wrong argument and 1 for any other failure, each with one line that says what to change.
 *
 * <p>The core's commands are listed here. Each optional module adds its own by a {@link CommandProvider}.
 */
@Command(
    name = "gavel",
    mixinStandardHelpOptions = true,
    versionProvider = Gavel.Version.class,
    synopsisSubcommandLabel = "COMMAND",
    description = "A stock exchange that runs as a Raft-replicated service.",
    subcommands = {
        InitCommand.class,
        UpCommand.class,
        DownCommand.class,
        ApplyCommand.class,
        ExportCommand.class,
        NodeCommand.class,
        GatewayCommand.class,
        AlertsCommand.class,
        DropCopyCommand.class,
        ClientGatewayCommand.class,
        FixCommand.class,
        StatusCommand.class,
        TopCommand.class,
        ExplainCommand.class,
        DoctorCommand.class,
        HashCommand.class,
        SnapshotCommand.class,
        SnapshotsCommand.class,
        VerifyCommand.class,
        AuditCommand.class,
        DescribeCommand.class,
        DiffCommand.class,
        LogCommand.class,
        BackupCommand.class,
        ActivateCommand.class,
        CapacityCommand.class,
        PlanCommand.class,
        UpgradeCommand.class,
        RestoreCommand.class,
        RecoverCommand.class,
        LostCommand.class,
        OpenCommand.class,
        RebuildNodeCommand.class,
        ShardCommand.class,
        CourierCommand.class,
        MembersCommand.class,
        PromoteCommand.class,
        PurgeCommand.class,
        ConsumerCommand.class,
        BookCommand.class,
        TradesCommand.class,
        ItchCommand.class,
        OrderCommand.class,
        WhyCommand.class,
        AccountCommand.class,
        FundingCommand.class,
        AssetCommand.class,
        ParticipantCommand.class,
        StaffCommand.class,
        ProposalCommand.class,
        KeyCommand.class,
        InstrumentCommand.class,
        CorporateActionCommand.class,
        PhaseCommand.class,
        CalendarCommand.class,
        DayRollCommand.class,
        CloseDayCommand.class,
        HaltCommand.class,
        ResumeCommand.class,
        CollarCommand.class,
        FeesCommand.class,
        BustCommand.class,
        CorrectCommand.class,
        LimitCommand.class,
        KillCommand.class,
        ReleaseCommand.class,
        CredentialCommand.class,
        CertificateCommand.class,
        KitCommand.class,
        ContextCommand.class,
        ShellCommand.class,
        CompletionCommand.class,
        TestCommand.class,
        DistCommand.class,
    },
    footer = {
        "",
        "./gavel help COMMAND, or --help after a command, explains that command.",
        "Every command takes --json, and then prints one JSON document on standard output."
    })
public final class Gavel implements Runnable
{
    @Spec
    private CommandSpec spec;

    /** Runs one command, and ends the process with its exit status. */
    public static void main(final String[] args)
    {
        LogFormat.install();
        JvmNames.install();
        FatalErrors.install();
        // Nearly every command needs JSON and a socket, and the JDK opens every jar before the first socket. Both are
        // prepared while picocli reads the arguments, which must not search the jars for Groovy meanwhile.
        System.setProperty("picocli.disable.closures", "true");
        new Thread(() ->
        {
            Output.object();
            SelectorProvider.provider();
        }, "prepare").start();
        if (args.length > 0)
        {
            ThreadClasses.apply(args[0]);
        }
        System.exit(execute(Caller.ofProcess(),
            new PrintWriter(System.out, true, StandardCharsets.UTF_8),
            new PrintWriter(System.err, true, StandardCharsets.UTF_8), args));
    }

    /** Runs one command, and gives its exit status. */
    public static int execute(final Caller caller, final PrintWriter out, final PrintWriter err, final String... args)
    {
        return commandLineFor(args, out, err, GavelClient::connect, caller).execute(args);
    }

    /** As much of the command line as these arguments need. */
    static CommandLine commandLineFor(
        final String[] args,
        final PrintWriter out,
        final PrintWriter err,
        final VenueOptions.Connector connector,
        final Caller caller)
    {
        // Reading the options of all commands takes longer than most commands do.
        final Class<?> type = args.length == 0 ? null : commandNamed(args[0]);
        if (type == null || type == CompletionCommand.class || type == ShellCommand.class)
        {
            return commandLine(out, err, connector, caller);
        }
        final CommandSpec root = CommandSpec.create().name("gavel").versionProvider(new Version());
        return configure(new CommandLine(root, new Factory(connector, caller)).addSubcommand(type), out, err, caller);
    }

    /** The core's command of that name, or else an optional module's; null for none. */
    private static Class<?> commandNamed(final String name)
    {
        final Predicate<Class<?>> hasName = type -> name.equals(type.getAnnotation(Command.class).name());
        return Stream.of(Gavel.class.getAnnotation(Command.class).subcommands()).filter(hasName).findFirst()
            .or(() -> CommandProvider.all().stream().flatMap(provider -> provider.commands().stream())
            .filter(hasName).findFirst())
            .orElse(null);
    }

    /**
     * The command line, ready to execute.
     *
     * @param out where results go.
     * @param err where progress and errors go.
     * @return picocli's command line; its {@code execute} gives the exit status and never throws.
     */
    public static CommandLine commandLine(final PrintWriter out, final PrintWriter err)
    {
        return commandLine(out, err, GavelClient::connect, Caller.PROGRAM);
    }

    /**
     * The command line, ready to execute, with another way to the venue.
     *
     * @param out where results go.
     * @param err where progress and errors go.
     */
    private static CommandLine commandLine(
        final PrintWriter out, final PrintWriter err, final VenueOptions.Connector connector, final Caller caller)
    {
        final CommandLine commandLine = new CommandLine(new Gavel(), new Factory(connector, caller));
        ModuleCommand.addTo(commandLine);
        Tasks.addTo(commandLine);
        HelpWord.addTo(commandLine);
        return configure(commandLine, out, err, caller);
    }

    private static CommandLine configure(
        final CommandLine commandLine, final PrintWriter out, final PrintWriter err, final Caller caller)
    {
        final CommandLine staff = commandLine.getSubcommands().get("staff");
        if (staff != null)
        {
            CommandProvider.all().forEach(provider -> provider.staffCommands().forEach(staff::addSubcommand));
        }
        Examples.addTo(commandLine);
        final ITypeConverter<Long> whole = converter(Long::valueOf, "no whole number, or too large");
        return commandLine
            .registerConverter(Long.class, whole)
            .registerConverter(Long.TYPE, whole)
            .registerConverter(BigDecimal.class, converter(BigDecimal::new, "no number: write it as 320.14"))
            .registerConverter(URI.class, converter(URI::create, "no address: expected http://host:port/"))
            .registerConverter(AccountArgument.class, text -> Errors.converted(text, AccountArgument::parse))
            .registerConverter(Duration.class, new DurationConverter())
            .registerConverter(Instant.class, new InstantConverter())
            .setColorScheme(Help.defaultColorScheme(caller.hasColour() ? Help.Ansi.ON : Help.Ansi.OFF))
            .setOut(out)
            .setErr(err)
            .setCaseInsensitiveEnumValuesAllowed(true)
            .setAbbreviatedOptionsAllowed(false)
            .setUsageHelpAutoWidth(false)
            .setUsageHelpWidth(110)
            .setParameterExceptionHandler(Errors::onWrongArgument)
            .setExecutionExceptionHandler(Errors::onFailure);
    }

    // What picocli says by itself names Java's types and exceptions.
    private static <T> ITypeConverter<T> converter(final Function<String, T> parser, final String otherwise)
    {
        return text ->
        {
            return Settings.parsed(() -> parser.apply(text),
                e -> new TypeConversionException("'" + text + "' is " + otherwise));
        };
    }

    /** Refuses a call that names no command. */
    @Override
    public void run()
    {
        throw new ParameterException(spec.commandLine(), "name a command");
    }

    /** Makes commands and mixins. */
    private record Factory(VenueOptions.Connector connector, Caller caller) implements CommandLine.IFactory
    {
        @Override
        public <K> K create(final Class<K> type) throws Exception
        {
            if (type == Output.class)
            {
                return type.cast(new Output(caller));
            }
            return type == VenueOptions.class ?
                type.cast(new VenueOptions(connector)) : CommandLine.defaultFactory().create(type);
        }
    }

    /** The version of the build that runs. */
    static final class Version implements CommandLine.IVersionProvider
    {
        @Override
        public String[] getVersion()
        {
            final String version = Gavel.class.getPackage().getImplementationVersion();
            return new String[]{ "gavel " + (version == null ? "(not packaged)" : version) + ", JDK " +
                System.getProperty("java.version") };
        }
    }
}
