package io.gavel.client;

import java.util.List;

/**
 * A venue's operators, risk officers and consoles, by ascending id.
 *
 * @param isDemanded whether all people among them need a second factor or single sign-on.
 */
public record Staff(boolean isDemanded, List<StaffLogon> logons)
{
}
