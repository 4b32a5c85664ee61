package io.gavel.cluster.config;

import io.gavel.monitoring.HealthPages;
import tools.jackson.databind.node.JsonNodeFactory;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The processes whose health a node passes on. Their ports may be open only to their own machine, while whoever watches
 * a venue reaches every node.
 *
 * @param addresses host:port, by the processes' names.
 */
public record OtherProcesses(Map<String, String> addresses)
{
    /** Of the page on a node's status port. */
    public static final String PATH = "/processes";
    /** By this system property, {@code up} tells a node where it serves the health of all its processes. */
    public static final String SUPERVISOR = "gavel.supervisor";

    private static final Duration TIMEOUT = Duration.ofSeconds(4);
    private static final int COUNT_MAX = 64;
    private static final String SUPERVISOR_NAME = "gavel up";
    private static final Pattern ENTRY = Pattern.compile("([\\w.-]{1,64})=((?:[\\w.-]+|\\[[\\p{XDigit}:]+]):\\d{1,5})");

    static OtherProcesses conclude(final NodeContext context)
    {
        final String text = context.text(NodeSetting.PROCESSES).text();
        final Map<String, String> addresses = new LinkedHashMap<>();
        for (final String each : text.isEmpty() ? List.<String>of() : List.of(text.split(",")))
        {
            final Matcher entry = ENTRY.matcher(each.strip());
            final boolean isNew = entry.matches() && null == addresses.put(entry.group(1), entry.group(2));
            if (!isNew || addresses.size() > COUNT_MAX)
            {
                throw new ConfigurationException(NodeSetting.PROCESSES.key() + " has '" + each.strip() +
                    "': expected name=host:port, each name once, and at most " + COUNT_MAX + " of them");
            }
        }
        if (null != System.getProperty(SUPERVISOR))
        {
            addresses.put(SUPERVISOR_NAME, System.getProperty(SUPERVISOR));
        }

        return new OtherProcesses(addresses);
    }

    /** Asks them, for four seconds at most. Each answer is quoted as it came, and empty if there was none. */
    public String json()
    {
        return JsonNodeFactory.instance.objectNode()
            .putPOJO("processes", HealthPages.fetch(addresses, TIMEOUT).entrySet().stream()
            .map((page) -> JsonNodeFactory.instance.objectNode().put("name", page.getKey())
            .put("address", addresses.get(page.getKey())).put("answer", page.getValue())).toList()).toString();
    }
}
