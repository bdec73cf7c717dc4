package io.craton.hsm.auth.settings;

import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import io.craton.hsm.auth.Roles;
import io.craton.hsm.auth.SecondFactorPolicy;
import io.craton.hsm.auth.approval.ApprovalLimits;
import io.craton.hsm.auth.settings.proto.ApprovalRuleProto;
import io.craton.hsm.auth.settings.proto.AssignmentProto;
import io.craton.hsm.auth.settings.proto.LimitedRoleProto;
import io.craton.hsm.auth.settings.proto.OperatorSettingsProto;
import io.craton.hsm.auth.settings.proto.ProviderDefinitionProto;
import io.craton.hsm.auth.settings.proto.ProviderSettingProto;
import io.craton.hsm.auth.state.SessionTimeouts;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.admin.Effect;
import io.craton.hsm.core.codec.Check;
import io.craton.hsm.core.codec.CorruptRecordException;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.id.SlotSet;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/** The persisted format of the operator settings. Equal settings have equal bytes. */
public final class OperatorSettingsCodec {
    /** Well below the size limit of an agreed state and of a log entry. */
    public static final int MAX_BYTES = 512 * 1024;

    private static final int VERSION = 1;
    private static final String WHAT = "operator settings";

    private OperatorSettingsCodec() {}

    /** The encoded size, which must not exceed {@link #MAX_BYTES}. */
    public static int bytes(OperatorSettings settings) {
        return write(settings).getSerializedSize();
    }

    public static byte[] encode(OperatorSettings settings) {
        return Check.readable(write(settings), OperatorSettingsCodec::read, MAX_BYTES, WHAT);
    }

    public static OperatorSettings decode(byte[] bytes) {
        return read(Check.parse(OperatorSettingsProto.parser(), bytes, MAX_BYTES, WHAT));
    }

    private static OperatorSettingsProto write(OperatorSettings settings) {
        SignInPolicy policy = settings.policy();
        OperatorSettingsProto.Builder proto = OperatorSettingsProto.newBuilder()
                .setVersion(VERSION)
                .setRevision(settings.revision())
                .setImportedDigest(settings.importedDigest().toByteString())
                .setIdleMillis(policy.sessions().idleMillis())
                .setAbsoluteMillis(policy.sessions().absoluteMillis())
                .addAllSecondFactorRoles(ids(policy.secondFactor().requiredFor()))
                .setCertificatesNeedCode(policy.certificatesNeedCode());
        settings.providers().values().forEach(provider -> proto.addProviders(write(provider)));
        settings.roles().forEach((assignee, roles) -> proto.addAssignments(write(assignee, roles)));
        settings.approvals().approvers().forEach((subject, approvers) -> proto.addApprovals(write(subject, approvers)));
        return proto.build();
    }

    private static ProviderDefinitionProto write(ProviderDefinition provider) {
        ProviderDefinitionProto.Builder proto = ProviderDefinitionProto.newBuilder()
                .setName(provider.name())
                .setKind(
                        switch (provider.kind()) {
                            case LDAP -> 1;
                            case OIDC -> 2;
                        })
                .setAuthorities(provider.authorities())
                .setSealedSecret(provider.sealedSecret().toByteString())
                .setRevision(provider.revision());
        provider.settings()
                .forEach((path, value) -> proto.addSettings(
                        ProviderSettingProto.newBuilder().setPath(path).setValue(value)));
        return proto.build();
    }

    private static AssignmentProto write(Assignee assignee, Roles roles) {
        AssignmentProto.Builder proto = AssignmentProto.newBuilder()
                .setProvider(assignee.provider())
                .setIsOperator(assignee.kind() == Assignee.Kind.OPERATOR)
                .setName(assignee.name());
        roles.names().stream().sorted(Comparator.comparingInt(Role::id)).forEach(role -> {
            if (roles.tokensOf(role).isAll()) {
                proto.addRoles(role.id());
            } else {
                proto.addLimitedRoles(LimitedRoleProto.newBuilder()
                        .setRole(role.id())
                        .addAllSlots(roles.tokensOf(role).numbers()));
            }
        });
        return proto.build();
    }

    private static ApprovalRuleProto write(ApprovalRules.Subject subject, int approvers) {
        ApprovalRuleProto.Builder proto = ApprovalRuleProto.newBuilder()
                .setEffect(subject.effect().label())
                .setApprovers(approvers);
        if (subject.token() instanceof SlotId token) {
            proto.setSlot(token.value());
        }
        return proto.build();
    }

    private static ApprovalRules.Subject subject(ApprovalRuleProto proto) {
        return new ApprovalRules.Subject(
                Effect.withLabel(proto.getEffect()).orElseThrow(() -> new CorruptRecordException("unknown effect")),
                proto.hasSlot() ? new SlotId(proto.getSlot()) : null);
    }

    private static Roles roles(AssignmentProto proto) {
        Roles roles = Roles.of(roles(proto.getRolesList()));
        for (LimitedRoleProto limited : proto.getLimitedRolesList()) {
            Check.known(limited);
            Check.within(1, SlotId.MAX_SLOTS, limited.getSlotsCount(), "tokens of a role");
            roles = roles.plus(Roles.of(roles(List.of(limited.getRole())), SlotSet.of(limited.getSlotsList())));
        }
        return roles;
    }

    private static List<Integer> ids(Set<Role> roles) {
        return roles.stream().map(Role::id).sorted().toList();
    }

    private static OperatorSettings read(OperatorSettingsProto proto) {
        Check.version(proto.getVersion(), VERSION, WHAT);
        Check.known(proto);
        proto.getAssignmentsList().forEach(Check::known);
        proto.getApprovalsList().forEach(Check::known);
        try {
            return new OperatorSettings(
                    Check.within(0, Long.MAX_VALUE, proto.getRevision(), "revision"),
                    Octets.of(proto.getImportedDigest()),
                    new SignInPolicy(
                            new SessionTimeouts(proto.getIdleMillis(), proto.getAbsoluteMillis()),
                            new SecondFactorPolicy(roles(proto.getSecondFactorRolesList())),
                            proto.getCertificatesNeedCode()),
                    sorted(proto.getProvidersList(), ProviderDefinitionProto::getName, OperatorSettingsCodec::read),
                    sorted(proto.getAssignmentsList(), OperatorSettingsCodec::assignee, it -> roles(it)),
                    new ApprovalRules(sorted(proto.getApprovalsList(), OperatorSettingsCodec::subject, it ->
                            (int) Check.within(1, ApprovalLimits.MAX_APPROVERS, it.getApprovers(), "approvers"))));
        } catch (IllegalArgumentException e) {
            throw new CorruptRecordException("invalid " + WHAT, e);
        }
    }

    private static ProviderDefinition read(ProviderDefinitionProto proto) {
        Check.known(proto);
        proto.getSettingsList().forEach(Check::known);
        return new ProviderDefinition(
                OperatorId.requireProvider(proto.getName()),
                Check.within(1, 2, proto.getKind(), "provider kind") == 1
                        ? ProviderDefinition.Kind.LDAP
                        : ProviderDefinition.Kind.OIDC,
                sorted(proto.getSettingsList(), ProviderSettingProto::getPath, ProviderSettingProto::getValue),
                proto.getAuthorities(),
                Octets.of(proto.getSealedSecret()),
                proto.getRevision());
    }

    private static Assignee assignee(AssignmentProto proto) {
        return new Assignee(
                proto.getProvider(),
                proto.getIsOperator() ? Assignee.Kind.OPERATOR : Assignee.Kind.GROUP,
                proto.getName());
    }

    private static Set<Role> roles(List<Integer> ids) {
        return ids.stream()
                .map(id -> Role.withId(id).orElseThrow(() -> new CorruptRecordException("role " + id)))
                .collect(Collectors.toUnmodifiableSet());
    }

    private static <P, K extends Comparable<K>, V> PSortedMap<K, V> sorted(
            List<P> entries, Function<P, K> key, Function<P, V> value) {
        PSortedMap<K, V> map = TreePMap.empty();
        for (P entry : entries) {
            K next = Check.after(
                    map.isEmpty() ? null : map.lastKey(), key.apply(entry), Comparator.naturalOrder(), WHAT);
            map = map.plus(next, value.apply(entry));
        }
        return map;
    }
}
