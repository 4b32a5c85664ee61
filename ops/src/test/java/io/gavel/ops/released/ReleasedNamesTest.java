package io.gavel.ops.released;

import io.gavel.cluster.config.NodeSetting;
import io.gavel.gateway.GatewayContext;
import io.gavel.released.ReleasedList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.support.ReflectionSupport;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Guards the configuration, and the names that only the sources show in full. */
@Tag("released")
class ReleasedNamesTest
{
    private static final Path LAUNCHER = Path.of("../gavel");
    private static final List<String> OPS_MODULES =
        List.of("ops", "ops/admin", "ops/console", "ops/supervisor", "ops/replay", "ops/migration");
    private static final Pattern VARIABLE = Pattern.compile("[\"{](GAVEL_[A-Z_]+)[\":]");
    private static final Pattern KEY = Pattern.compile("\"(gavel\\.[a-z.]+)\"");
    private static final Pattern PRINTED_FIELD = Pattern.compile("\"(\\w+)\":");
    private static final Pattern WRITTEN_FIELD =
        Pattern.compile("(?:\\.(?:put\\w*|set|Layout<>)\\(|ListPrinter\\(output,)\\s*\"([a-z]\\w*)\"");
    private static final Pattern WORD = Pattern.compile("\"(?!gavel_|NULL_VAL)([A-Za-z]\\w*(?:\\.\\w+)*)\"");

    @Test
    void shouldKeepEveryReleasedConfigurationKey() throws Exception
    {
        final ReleasedList list = new ReleasedList("configuration");
        Stream.of(NodeSetting.values()).forEach(setting -> list.add("node " + setting.key()));
        constant(GatewayContext.class, "KEYS").forEach(key -> list.add("gateway " + key));
        constant(Class.forName("io.gavel.ops.market.CalendarFile"), "FIELDS")
            .forEach(field -> list.add("calendar " + field));
        scan(list, "venue", KEY, sources("ops/admin", "ops/venue/VenueFile.java"));
        for (final Path reader : Stream.concat(
            Stream.of(LAUNCHER, sources("libraries/server-support", "monitoring"),
                sources("libraries/server-support", "priority")),
            OPS_MODULES.stream().map(module -> sources(module, "ops"))).toList())
        {
            scan(list, "environment", VARIABLE, reader);
        }
        list.check();
    }

    /** Covers what {@link Calls} does not see: benchmarks, drills, streams, rare parameters and fields of failures. */
    @Test
    void shouldKeepEveryReleasedFieldNameInTheSources() throws IOException
    {
        final ReleasedList list = new ReleasedList("names");
        scan(list, "launcher", PRINTED_FIELD, LAUNCHER);
        scan(list, "launcher", PRINTED_FIELD, Path.of("../build-tools/test"));
        scan(list, "launcher", PRINTED_FIELD, Path.of("deploy/pack"));
        scan(list, "drill", WRITTEN_FIELD, sources("chaos-tests", "chaos/drill"));
        for (final String module : Stream.concat(OPS_MODULES.stream(), Stream.of("benchmarks")).toList())
        {
            final String area = module.split("/")[0];
            try (Stream<Path> parts = Files.list(sources(module, area)))
            {
                for (final Path part : parts.toList())
                {
                    scan(list, Files.isDirectory(part) ? area + "." + part.getFileName() : area, WRITTEN_FIELD, part);
                }
            }
        }
        // These write the fields of commands in other packages.
        scan(list, "ops.trading", WRITTEN_FIELD, sources("ops/admin", "ops/action/DebtChanges.java"));
        scan(list, "ops.clientgateway", WRITTEN_FIELD, sources("ops/admin", "ops/action/KeyChanges.java"));
        scan(list, "ops.funding", WRITTEN_FIELD, sources("ops/admin", "ops/action/FundingTermsChanges.java"));
        scan(list, "ops.market", WRITTEN_FIELD, sources("ops/admin", "ops/action/FeeChanges.java"));
        scan(list, "ops.market", WRITTEN_FIELD, sources("ops/admin", "ops/action/CalendarChanges.java"));
        // These write fields for benchmarks of other packages.
        for (final String part : List.of("broker", "fix", "rest"))
        {
            scan(list, "benchmarks." + part, WRITTEN_FIELD, sources("benchmarks", "benchmarks/ServerRound.java"));
        }
        scan(list, "benchmarks.cluster", WRITTEN_FIELD, sources("benchmarks", "benchmarks/load"));
        scan(list, "benchmarks.rest", WRITTEN_FIELD, sources("ops/supervisor", "ops/venue/SignedHttp.java"));
        // These packages only translate, so their one-word strings are the words of a protocol.
        for (final String protocol : List.of("v1", "binance", "alpaca", "dropcopy"))
        {
            scan(list, protocol, WORD, sources("client-gateway", "trading/" + protocol));
        }
        // Binance's market data is read there.
        scan(list, "binance", Pattern.compile("\"(missingShards)\""), sources("client-gateway", "trading/marketdata"));
        for (final String part : List.of("republish", "http", "alerts/AlertJson.java"))
        {
            scan(list, "market-data", WORD, sources("market-data-gateway", "gateway/" + part));
        }
        for (final String part : List.of("gateway", "process/Jvm.java"))
        {
            scan(list, "market-data", WORD, sources("libraries/server-support", part));
        }
        // The scan once took this property of the JDBC driver for a field. A database's URL may still have it.
        list.add("market-data options");
        scan(list, "sandbox", WORD, sources("ops", "ops/sandbox/SandboxRoutes.java"));
        // The broker's settings have their TLS made there.
        scan(list, "broker-settings", Pattern.compile("\"(TLS)\""), sources("libraries/server-support", "gateway"));
        scan(list, "broker-settings", WORD, sources("extras/broker", "broker/web/SettingsFile.java"));
        list.check();
    }

    private static void scan(final ReleasedList list, final String area, final Pattern name, final Path root)
        throws IOException
    {
        try (Stream<Path> files = Files.walk(root))
        {
            for (final Path file : files.filter(Files::isRegularFile).toList())
            {
                final String code = Files.readString(file).replaceAll("(?m)^\\s*(//|/?\\*|@).*", "");
                name.matcher(code).results().forEach(match -> list.add(area + " " + match.group(1)));
            }
        }
    }

    private static Path sources(final String module, final String path)
    {
        return Path.of("..", module, "src/main/java/io/gavel", path);
    }

    private static Set<?> constant(final Class<?> type, final String name) throws Exception
    {
        return (Set<?>)ReflectionSupport.tryToReadFieldValue(type.getDeclaredField(name), null).get();
    }
}
