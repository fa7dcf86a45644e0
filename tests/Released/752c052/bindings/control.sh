# control.sh URL ROUTE [OPTION...]: a request of cases.json that the binding does not see.
url=$1 route=$2
shift 2
curl -fsS --noproxy '*' -H "Authorization: Bearer $MESOSMOCK_TOKEN" \
    -H 'Content-Type: application/json' "$@" "$url/mesosmock/v1/$route"
