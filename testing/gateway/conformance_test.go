package gateway

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/gateway-api/conformance"
	"sigs.k8s.io/gateway-api/conformance/tests"
	"sigs.k8s.io/gateway-api/conformance/utils/suite"
)

// The other seven core tests need a proxy or the listener's own certificate.
var coreTests = [29]string{
	"GatewayClassObservedGenerationBump",
	"GatewayInvalidRouteKind",
	"GatewayInvalidTLSConfiguration",
	"GatewayListenerUnsupportedProtocol",
	"GatewayModifyListeners",
	"GatewayObservedGenerationBump",
	"GatewaySecretInvalidReferenceGrant",
	"GatewaySecretMissingReferenceGrant",
	"GatewaySecretReferenceGrantAllInNamespace",
	"GatewaySecretReferenceGrantSpecific",
	"GatewayWithAttachedRoutes",
	"HTTPRouteCrossNamespace",
	"HTTPRouteExactPathMatching",
	"HTTPRouteHostnameIntersection",
	"HTTPRouteInvalidBackendRefUnknownKind",
	"HTTPRouteInvalidCrossNamespaceBackendRef",
	"HTTPRouteInvalidCrossNamespaceParentRef",
	"HTTPRouteInvalidNonExistentBackendRef",
	"HTTPRouteInvalidParentRefNotMatchingSectionName",
	"HTTPRouteInvalidReferenceGrant",
	"HTTPRouteListenerHostnameMatching",
	"HTTPRouteMultipleGateways",
	"HTTPRouteNoBackendRefs",
	"HTTPRouteObservedGenerationBump",
	"HTTPRoutePartiallyInvalidViaInvalidReferenceGrant",
	"HTTPRoutePathMatchOrder",
	"HTTPRouteReferenceGrant",
	"HTTPRouteServiceTypes",
	"HTTPRouteSimpleSameNamespace",
}

var extendedTests = [7]string{
	"GatewayHTTPListenerIsolation",
	"GatewayInvalidParametersRef",
	"GatewayWithAttachedRoutesWithPort8080",
	"HTTPRouteBackendProtocolWebSocket",
	"HTTPRouteInvalidParentRefNotMatchingListenerPort",
	"HTTPRouteInvalidParentRefSectionNameNotMatchingPort",
	"HTTPRouteNamedRule",
}

func TestConformance(t *testing.T) {
	expected := slices.Concat(coreTests[:], extendedTests[:])
	options := conformance.DefaultOptions(t)
	options.GatewayClassName = "kflare"
	// The cluster is discarded anyway.
	options.CleanupBaseResources = false
	// A parallel test would finish only after the count below.
	options.DisableParallelTests = true
	options.TimeoutConfig.DefaultPollInterval = pollInterval

	var selected []suite.ConformanceTest
	for _, test := range tests.ConformanceTests {
		if slices.Contains(expected, test.ShortName) {
			selected = append(selected, test)
			options.SupportedFeatures = append(options.SupportedFeatures, test.Features...)
		}
	}
	var passed []string
	options.Hook = func(t *testing.T, test suite.ConformanceTest, _ *suite.ConformanceTestSuite) {
		if !t.Failed() && !t.Skipped() {
			passed = append(passed, test.ShortName)
		}
	}

	upstream, err := suite.NewConformanceTestSuite(options)
	require.NoError(t, err)
	upstream.Setup(t, selected)
	require.NoError(t, upstream.Run(t, selected))
	t.Run("all listed tests passed", func(t *testing.T) { require.ElementsMatch(t, expected, passed) })
}
