package io.gavel.ops.launcher;

import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.UsageMessageSpec;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The commands by what a person wants to do, as {@code --help} lists them. Every command is in one group. */
public final class Tasks
{
    private static final String GROUPS = """
        Start and stop a venue: demo sandbox plan init up down
        Set up the market: apply export asset instrument calendar day-roll collar fees corporate-action
        Let people in: participant staff proposal account funding limit key credential certificate kit
        Trade: order why book trades itch fix broker maker
        Run the day: phase halt resume kill release bust correct close-day
        After the trade: report
        Watch: status top doctor capacity hash explain
        Run one process: node gateway client-gateway drop-copy kafka-export console reporter courier
        Back up and repair: snapshot snapshots backup restore recover lost open rebuild-node purge consumer
        Change the machines: members promote shard
        Look into stored data: verify audit describe diff log
        Upgrade: upgrade activate alerts
        Test and measure: test drill bench match replay-itch dist
        Work at the terminal: context shell completion
        """;

    private Tasks()
    {
    }

    /** Has the help list the commands in their groups. */
    public static void addTo(final CommandLine gavel)
    {
        gavel.getHelpSectionMap().remove(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING);
        gavel.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, Tasks::list);
    }

    /** The names of all commands, in the order of the help. */
    public static List<String> names()
    {
        return GROUPS.lines().flatMap(group -> Stream.of(group.split(": ")[1].split(" "))).toList();
    }

    private static String list(final Help help)
    {
        final int width = help.subcommands().keySet().stream().mapToInt(String::length).max().orElse(0);
        final StringBuilder text = new StringBuilder();
        for (final String group : GROUPS.lines().toList())
        {
            final String[] titleAndNames = group.split(": ");
            final Map<String, Help> commands = new LinkedHashMap<>();
            List.of(titleAndNames[1].split(" ")).stream().filter(help.subcommands()::containsKey)
                .forEach(name -> commands.put(name + " ".repeat(width - name.length()), help.subcommands().get(name)));
            text.append(help.createHeading("%n" + titleAndNames[0] + ":%n")).append(help.commandList(commands));
        }
        return text.toString();
    }
}
