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
    private static final List<String> OPS_MODULES = List.of(
        "ops", "ops/admin", "ops/reports", "ops/console", "ops/supervisor", "ops/replay", "ops/demo", "ops/migration");
    private static final Pattern VARIABLE = Pattern.compile("[\"{](GAVEL_[A-Z_]+)[\":]");
    private static final Pattern KEY = Pattern.compile("\"(gavel\\.[a-z.]+)\"");

    @Test
    void shouldKeepEveryReleasedConfigurationKey() throws Exception
    {
        final ReleasedList list = new ReleasedList("configuration");
        Stream.of(NodeSetting.values()).forEach(setting -> list.add("node " + setting.key()));
        constant(GatewayContext.class, "KEYS").forEach(key -> list.add("gateway " + key));
        constant(Class.forName("io.gavel.ops.market.CalendarFile"), "FIELDS")
            .forEach(field -> list.add("calendar " + field));
        scan(list, "venue", KEY, sources("ops/admin", "ops/remote/VenueFile.java"));
        for (final Path reader : Stream.concat(
            Stream.of(LAUNCHER, sources("libraries/server-support", "monitoring"),
                sources("libraries/server-support", "priority")),
            OPS_MODULES.stream().map(module -> sources(module, "ops"))).toList())
        {
            scan(list, "environment", VARIABLE, reader);
        }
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
