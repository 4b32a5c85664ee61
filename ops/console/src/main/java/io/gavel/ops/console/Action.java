package io.gavel.ops.console;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.gavel.ops.cli.ShardCalls;
import io.gavel.schema.Role;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.StringJoiner;

/**
 * Something that changes the venue. The frame checks the role, shows the plan, asks for a reason and writes the audit
 * trail. It plans again right before it carries the action out.
 *
 * @param name   in the address, as "halt".
 * @param role   OPERATOR, or RISK_OFFICER where both may.
 * @param fields what the person fills in. A button may preset them, and pass further arguments.
 */
record Action(String name, String title, Role role, List<Field> fields, @JsonIgnore Planner planner)
{
    // What stops trading or takes access away is not here: it must never wait for a provider or a phone.
    static final Set<String> MOVING_MONEY_OR_GIVING_ACCESS = Set.of("approve-withdrawal", "end-staffs-wait", "pay-debt",
        "write-off-debt", "dividend", "split", "bust", "correct", "password", "role", "enable",
        "reset-factor", "add-trader", "add-key", "add-custodian", "deposit", "take-withdrawal", "complete-withdrawal",
        "funding-terms", "set-fees", "remove-fees", "fee-account", "confirm-proposal", "two-person-on",
        "two-person-off", "add-fix-session", "change-fix-session");

    /** Checks the arguments and looks at the venue. It changes nothing. */
    interface Planner
    {
        Plan plan(Call call) throws IOException, InterruptedException;
    }

    /** Carries a plan out, looks at the result, and says in a sentence what it saw. It throws where it failed. */
    interface Step
    {
        String run() throws IOException, InterruptedException;
    }

    /**
     * What an action will do.
     *
     * @param reach        what it will touch, a sentence each.
     * @param confirmation what the person has to type, where it is grave; else null.
     */
    record Plan(String sentence, List<String> reach, String confirmation, @JsonIgnore Step step)
    {
        /** One after the other, by the ids of their shards. They have the same sentence and confirmation. */
        static Plan onEach(final SortedMap<Integer, Plan> plans)
        {
            final Plan first = plans.get(plans.firstKey());
            final List<String> reach = new ArrayList<>();
            plans.forEach((id, plan) -> plan.reach.forEach(sentence -> reach.add("Shard " + id + ": " + sentence)));
            return new Plan(first.sentence + " This is for " + ShardCalls.named(plans.keySet()) + ".", reach,
                first.confirmation, () ->
            {
                final StringJoiner results = new StringJoiner(" ");
                for (final Map.Entry<Integer, Plan> each : plans.entrySet())
                {
                    results.add("Shard " + each.getKey() + ": " + each.getValue().step.run());
                }
                return results.toString();
            });
        }
    }

    boolean isAllowed(final Role actual)
    {
        return actual == Role.OPERATOR || actual == role;
    }
}
