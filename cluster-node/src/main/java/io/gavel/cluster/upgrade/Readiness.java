package io.gavel.cluster.upgrade;

import java.util.Properties;

/**
 * What a node tells the others about its part in an upgrade.
 *
 * @param behaviour    that it follows; 0 while it does not run.
 * @param behaviourMax of its release; 0 for a release that does not tell.
 * @param obstacle     why it would be wrong to activate that, as far as this node can see; else empty.
 * @param isDue        whether it has waited for as long as its configuration says.
 */
public record Readiness(int behaviour, int behaviourMax, String obstacle, boolean isDue)
{
    static Readiness of(final Properties page)
    {
        return new Readiness(number(page, "behaviour"), number(page, "behaviourMax"),
            page.getProperty("upgradeObstacle", ""), Boolean.parseBoolean(page.getProperty("upgradeDue")));
    }

    private static int number(final Properties page, final String key)
    {
        final String text = page.getProperty(key, "");
        return text.matches("\\d{1,3}") ? Integer.parseInt(text) : 0;
    }

    /** As lines of the node's page of members. */
    public String text()
    {
        return "behaviour=" + behaviour + "\nbehaviourMax=" + behaviourMax + "\nupgradeObstacle=" + obstacle +
            "\nupgradeDue=" + isDue + "\n";
    }
}
